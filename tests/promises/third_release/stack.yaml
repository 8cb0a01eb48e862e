# A shop in two zones: a load balancer, an application behind one NAT gateway, and a database.
Parameters:
  Block: {Type: String, Default: 10.0.0.0/16}
  Office: {Type: String}
  Stage: {Type: String, Default: live}
  FirstReplyPort: {Type: Number, Default: 1024}
Mappings:
  Stages:
    live: {Port: 8080}
    test: {Port: 9090}
Conditions:
  IsLive: !Equals [!Ref Stage, live]
Resources:
  Vpc:
    Type: AWS::EC2::VPC
    Properties: {CidrBlock: !Ref Block}
  PublicA:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId: !Ref Vpc
      CidrBlock: !Select [0, !Cidr [!GetAtt Vpc.CidrBlock, 4, 8]]
      AvailabilityZone: !Select [0, !GetAZs ""]
      MapPublicIpOnLaunch: true
  PrivateB:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId: !Ref Vpc
      CidrBlock: !Select [1, !Cidr [!Ref Block, 4, 8]]
      AvailabilityZone: !Select [1, !GetAZs ""]
  DataB:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId: !Ref Vpc
      CidrBlock: !Select [2, !Cidr [!Ref Block, 4, 8]]
      AvailabilityZone: !Select [1, !GetAZs ""]
  Gateway: {Type: "AWS::EC2::InternetGateway"}
  Attachment:
    Type: AWS::EC2::VPCGatewayAttachment
    Properties: {VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway}
  Nat:
    Type: AWS::EC2::NatGateway
    Condition: IsLive
    Properties: {SubnetId: !Ref PublicA}
  PublicRoutes:
    Type: AWS::EC2::RouteTable
    Properties: {VpcId: !Ref Vpc}
  PublicDefault:
    Type: AWS::EC2::Route
    Properties: {RouteTableId: !Ref PublicRoutes, DestinationCidrBlock: 0.0.0.0/0, GatewayId: !Ref Gateway}
  PublicUse:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties: {SubnetId: !Ref PublicA, RouteTableId: !Ref PublicRoutes}
  PrivateRoutes:
    Type: AWS::EC2::RouteTable
    Properties: {VpcId: !Ref Vpc}
  PrivateDefault:
    Type: AWS::EC2::Route
    Condition: IsLive
    Properties: {RouteTableId: !Ref PrivateRoutes, DestinationCidrBlock: 0.0.0.0/0, NatGatewayId: !Ref Nat}
  PrivateUse:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties: {SubnetId: !Ref PrivateB, RouteTableId: !Ref PrivateRoutes}
  S3Endpoint:
    Type: AWS::EC2::VPCEndpoint
    Properties:
      VpcId: !Ref Vpc
      ServiceName: !Sub com.amazonaws.${AWS::Region}.s3
      RouteTableIds: [!Ref PrivateRoutes]
  DataAcl:
    Type: AWS::EC2::NetworkAcl
    Properties: {VpcId: !Ref Vpc}
  DataIn:
    Type: AWS::EC2::NetworkAclEntry
    Properties:
      {NetworkAclId: !Ref DataAcl, RuleNumber: 100, RuleAction: allow, Protocol: 6, CidrBlock: !Ref Block,
       PortRange: {From: 5432, To: 5432}}
  DataOut:
    Type: AWS::EC2::NetworkAclEntry
    Properties:
      {NetworkAclId: !Ref DataAcl, RuleNumber: 100, RuleAction: allow, Protocol: 6, CidrBlock: !Ref Block, Egress: true,
       PortRange: {From: !Ref FirstReplyPort, To: 65535}}
  DataAclUse:
    Type: AWS::EC2::SubnetNetworkAclAssociation
    Properties: {SubnetId: !Ref DataB, NetworkAclId: !Ref DataAcl}
  FrontGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      SecurityGroupIngress:
        - {IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 0.0.0.0/0}
        - {IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: !Ref Office}
  AppGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      SecurityGroupIngress:
        - IpProtocol: tcp
          FromPort: !FindInMap [Stages, !Ref Stage, Port]
          ToPort: !FindInMap [Stages, !Ref Stage, Port]
          SourceSecurityGroupId: !GetAtt FrontGroup.GroupId
  DataGroup:
    Type: AWS::EC2::SecurityGroup
    Properties:
      SecurityGroupIngress:
        - {IpProtocol: tcp, FromPort: 5432, ToPort: 5432, SourceSecurityGroupId: !Ref AppGroup}
  Front:
    Type: AWS::ElasticLoadBalancingV2::LoadBalancer
    Properties: {Subnets: [!Ref PublicA], SecurityGroups: [!Ref FrontGroup]}
  Https:
    Type: AWS::ElasticLoadBalancingV2::Listener
    Properties: {LoadBalancerArn: !Ref Front, Protocol: HTTPS, Port: 443}
  Bastion:
    Type: AWS::EC2::Instance
    Properties: {SubnetId: !Ref PublicA, SecurityGroupIds: [!Ref FrontGroup]}
  App:
    Type: AWS::EC2::Instance
    Properties:
      SubnetId: !Ref PrivateB
      SecurityGroupIds: [!Ref AppGroup]
      Tags: [{Key: Name, Value: !Join ["-", [app, !Ref Stage]]}]
  DataSubnets:
    Type: AWS::RDS::DBSubnetGroup
    Properties: {SubnetIds: [!Ref DataB]}
  Database:
    Type: AWS::RDS::DBInstance
    Properties:
      {Engine: postgres, PubliclyAccessible: false, DBSubnetGroupName: !Ref DataSubnets, VPCSecurityGroups: [!Ref DataGroup]}
